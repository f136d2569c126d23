# try_zip.ps1 ZIP FOLDER: on Windows, unpacks the zip into FOLDER, runs its kubectl against `maqueta serve`, and opens and
# closes the window. It leaves a screenshot in FOLDER/window.png.
param([Parameter(Mandatory)][string]$Zip, [Parameter(Mandatory)][string]$Folder)

Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'
$PSNativeCommandUseErrorActionPreference = $true

function Wait-Until([string]$What, [scriptblock]$IsTrue) {
    foreach ($try in 1..240) {
        if (& $IsTrue) { return }
        Start-Sleep -Milliseconds 500
    }
    throw "this never became true: $What"
}

function Test-Kubectl([string]$Top) {
    $arguments = 'serve --apply example:shop --port 0 --kubeconfig kubeconfig'
    $server = Start-Process "$Top/maqueta.exe" $arguments -PassThru -RedirectStandardOutput serve.log
    try {
        Wait-Until 'serve has written its kubeconfig' { Test-Path kubeconfig }
        $env:KUBECONFIG = (Get-Item kubeconfig).FullName

        & "$Top/kubectl.exe" version --client
        & "$Top/kubectl.exe" create deployment hola --image nginx:1.27
        & "$Top/kubectl.exe" rollout status deployment/hola --timeout 2m
        $name = & "$Top/kubectl.exe" exec deployment/hola '--' cat /etc/hostname
        if ($name -notlike 'hola-*') { throw "the pod calls itself '$name'" }
    } finally {
        Stop-Process $server -ErrorAction SilentlyContinue
    }
}

function Save-Screen([string]$Path) {
    $size = [Windows.Forms.Screen]::PrimaryScreen.Bounds.Size
    $picture = [Drawing.Bitmap]::new($size.Width, $size.Height)
    [Drawing.Graphics]::FromImage($picture).CopyFromScreen(0, 0, 0, 0, $size)
    $picture.Save($Path)
}

function Test-Window([string]$Top) {
    & "$Top/maqueta.com" run --apply example:shop --for 1m --out tried.maqueta | Out-Null
    $window = Start-Process "$Top/maqueta.exe" tried.maqueta -PassThru
    # Without a handle, the exit code would be lost with the process.
    $null = $window.Handle

    # The title names the file when it has been opened.
    Wait-Until 'the window shows the file' {
        $window.Refresh()
        if ($window.HasExited) { throw "the window has ended with status $($window.ExitCode)" }
        $window.MainWindowTitle -like '*tried.maqueta*' -and $window.Responding
    }
    Start-Sleep -Seconds 3
    Save-Screen "$PWD/window.png"

    $null = $window.CloseMainWindow()
    Wait-Until 'the window has closed' { $window.HasExited }
    if ($window.ExitCode -ne 0) { throw "the window has ended with status $($window.ExitCode)" }
}

Add-Type -AssemblyName System.Drawing, System.Windows.Forms
Expand-Archive -Path $Zip -DestinationPath $Folder
Set-Location $Folder
$top = (Get-Item maqueta-*).FullName

Test-Kubectl $top
Test-Window $top
'kubectl answered, and the window opened and closed'
